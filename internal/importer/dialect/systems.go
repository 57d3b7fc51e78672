package dialect

// systems lists the formats in documentation order. The first wins a detection tie.
var systems = []system{
	voucherify, shopifyDiscounts, shopifyCards,
	woocommerceCoupons, woocommerceCards, yithCards, pwCards,
	magentoCodes, magentoRules, magentoCoupons, mageworxCards, adobeCards, prestashop, shopwareCodes, shopwareDiscounts,
	talonOne, stripeCodes, stripeCoupons, squareCards, lightspeedCards, odooCards,
	bigcommerceCoupons, bigcommerceCodes, bigcommerceCards, vendure, medusa,
}
