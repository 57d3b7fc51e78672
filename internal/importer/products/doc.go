// Package products completes the rows of a product catalog, so that each variant is a whole product.
//
//   - P1 A variant inherits the cells that classify its product, wherever their rows are in the
//     file. It never inherits a price, stock level, barcode or description.
//   - P2 A variant that has an ID keeps it. Otherwise its ID depends only on its handle and options.
//   - P3 Rows that contradict each other are rejected or noted.
//   - P4 A resumed job counts rows, so skipping other rows than today is a format change.
package products
