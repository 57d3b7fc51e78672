// Package planfile defines the file format of a promotion plan: its columns, the text of their cells,
// and the discounts that they can express. Imports, exports and previews all use it.
package planfile
