// Package fieldnames maps multilingual column names in customer, product, SKU and order files to
// request fields. All importers share it, so they interpret a file identically.
package fieldnames
