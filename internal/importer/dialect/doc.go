// Package dialect translates the files that other shop systems write. It turns rows under their
// columns into rows under the columns of docs/reference/import-formats.md.
//
// What it promises:
//
//   - O1 a format is one table (type system): what is recognised, how a cell is read, and what
//     docs/reference/import-formats.md says about it come from the same rows.
//   - O2 the order and the case of columns, blanks, dashes and underscores in their names mean nothing.
//   - O3 what limits, ends or locks a code there and cannot be carried over is named by Lost, and for each row by Losing.
//     It is never kept as metadata and never left out in silence.
//   - O4 a row that would be worth something else here is refused with the reason.
//   - O5 it has no clock: the same file gives the same rows.
//
// It does not read files, and it does not know the currency: amounts stay decimals, and Unit says
// what one is.
//
// # Files
//
// How a format is said:
//
//	origin.go       finds out which system wrote a file, and reads its rows
//	system.go       the type of the tables, and how a cell is read; cells.go numbers, dates, yes and no there
//	row.go          the columns of ours, and what a row sets in them
//	systems.go      the list of formats
//
// The formats:
//
//	shopify.go      Shopify
//	woocommerce.go  WooCommerce; woocommerce_cards.go plugins for gift cards
//	magento.go      Magento and Adobe Commerce; magento_rules.go their rules
//	prestashop.go   PrestaShop
//	vendure.go      Vendure
//	medusa.go       Medusa
//	voucherify.go   Voucherify
//	shops.go        Odoo, Shopware, BigCommerce
//	others.go       Talon.One, Stripe, Square, Lightspeed
package dialect
