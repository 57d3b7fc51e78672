// Package orders parses order and redemption history from other systems' exports and generic
// spreadsheets.
//
//   - H1 One table per format defines its detection and columns. Column order and case are ignored.
//   - H2 Invalid orders are returned with a reason. Rows that are not orders are counted in the
//     notes.
//   - H3 An order has one customer identifier, so an old address never replaces a newer one.
//   - H4 Parsing uses no clock or code lookup. The caller determines whether a code is a discount
//     or a card.
//   - H5 Rows with one number form one order, wherever they are in the file. If they contradict each
//     other or one is malformed, the whole order is invalid. Grouping takes bounded memory.
//   - H6 A cart is invalid only if its number, date, status, currency, customer or goods are
//     unreadable or contradictory. An order to import is invalid if any mapped cell is.
package orders
