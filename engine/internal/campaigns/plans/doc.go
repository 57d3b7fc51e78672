// Package plans changes many promotions at once: from a file, by ending or disabling them, or by undoing
// an earlier plan. See docs/adr/0072.
//
// All three build a draft, which compiles and previews the changes without writing. To apply a draft, it
// is stored in the catalog, and one command then executes it. An approval request refers to the stored
// plan, so the approver decides on exactly what was previewed.
package plans
