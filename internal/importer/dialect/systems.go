package dialect

// systems are the formats that are known, in the order of docs/reference/import-formats.md. Of two that a header
// proves equally the first one counts.
var systems = []system{
	voucherify, shopifyDiscounts, shopifyCards,
	woocommerceCoupons, woocommerceCards, yithCards, pwCards,
	magentoCodes, magentoRules, magentoCoupons, mageworxCards, adobeCards, prestashop, shopwareCodes, shopwareDiscounts,
	talonOne, stripeCodes, stripeCoupons, squareCards, lightspeedCards, odooCards,
	bigcommerceCoupons, bigcommerceCodes, bigcommerceCards, vendure, medusa,
}
