package vocabulary

// This file is frozen (V2).

// First replaces Codes for legacy jobs without stored parse settings, and for compatible readers.
var First = []Column{
	{"code", " vouchercode couponcode promocode discountcode giftcardcode cardcode gutscheincode "},
	{"voucher_type", ""},
	{"type", " typ "},
	{"value", " wert valeur valor valore waarde wartość "},
	{"discount", ""},
	{"discount_type", " rabattart "},
	{"discount_amount_limit", " amountlimit "},
	{"discount_unit_type", ""},
	{"discount_unit_effect", " discounteffect "},
	{"gift_amount", ""},
	{"gift_balance", " balance currentbalance cardbalance giftcardbalance guthaben solde saldo "},
	{"loyalty_points", ""},
	{"loyalty_balance", ""},
	{"currency", " currencycode cardcurrency währung devise moneda valuta waluta "},
	{"category", ""},
	{"additional_info", ""},
	{"metadata", ""},
	{"holder_id", ""},
	{"holder_only", ""},
	{"customer_id", " customersourceid "},
	{"start_date", " start starts startat startsat startson begins validfrom datefrom gültigab startdatum datededébut fechadeinicio "},
	{"expiration_date", " end ends endat endsat endson enddate expiration expires expiresat expireson expiry expirydate expirationtime dateexpires " +
		"expire expireat expiresin expiresafter lifetime ttl notafter lastday bestbefore deadline datedefin enddatum validuntil " +
		"validto validtill validthrough dateto redeemby gültigbis ablaufdatum verfallsdatum dateexpiration datedexpiration " +
		"fechadecaducidad fechadevencimiento scadenza datadiscadenza vervaldatum datawygaśnięcia "},
	{"active", " enabled isactive isenabled aktiv actif activo attivo actief aktywny "},
	{"redemption_quantity", " redemptionlimit redemptionslimit usagelimit usagelimitpercode uselimit maxredemptions maximumredemptions maxuses maximumuses " +
		"limit "},
	{"redemption_per_customer", " redemptionspercustomer usagelimitpercustomer usagelimitperuser limitpercustomer limitperuser maxusespercustomer " +
		"maxusesperuser maxpercustomer maxperuser quantityperuser percustomer peruser percustomerusagelimit "},
	{"redeemed_quantity", " redemptioncount timesredeemed timesused timesusedintotal usagecount usecount numuses currentuses "},
	{"redeemed_amount", ""},
	{"redeemed_points", ""},
	{"spent", " redeemed redemptions uses used counter consumed debited eingelöst verbraucht "},
	{"status", " state poststatus cardstatus voucherstatus couponstatus statut estado stato "},
	{"reported", " id campaign campaignid qrcode barcode createdat updatedat "},
	{"validation_rules", " validationrulesid validationruleid validationrule "},
	{"refused", " isreferralcode validitytimeframe validitytimeframeinterval validitytimeframeduration validityhours validitydayofweek " +
		"referrerid "},
	{"began", " initialvalue initialamount initialbalance originalvalue originalamount originalbalance openingbalance startingbalance " +
		"amountissued issuedamount "},
	{"kept", " lastused lastusedat lastredeemedat created createdon creationdate datecreated issued issuedat issuedon issuedate dateissued " +
		"lastupdate modified modifiedat sold soldat soldon purchased purchasedat purchasedate senton sentat printed printedat " +
		"printedon postdate postparent menuorder ordernumber orderno invoicenumber invoiceno serial serialnumber serialno batch " +
		"batchnumber batchno lot shop shopnumber store storenumber branch phone phonenumber telephone zip zipcode postcode year sku " +
		"ean note notes comment comments remark remarks notiz bemerkung message title description name firstname lastname order " +
		"orderid invoice invoiceid receipt receiptnumber no nr number rownumber line row position reference ref referenceno " +
		"referencenumber employee employeenumber employeeid cashier till department costcenter costcentre seller agent table seat " +
		"event channel source partner flyer flyernumber page region country city street address postalcode plz filiale kundennummer " +
		"customernumber membernumber mitgliedsnummer email emailaddress customeremail recipient recipientname recipientemail owner " +
		"sender sendername segment age birthday birthdate dateofbirth geburtstag date datum saledate orderdate week month day " +
		"newsletter sent subscribed "},
}

// FirstColumns lists the first release's non-metadata columns. Its imports resume only if no other
// column has gained a meaning (jobs.chunkingVersion).
const FirstColumns = " code vouchercode vouchertype type value discounttype discountamountlimit amountlimit discountunittype discountuniteffect " +
	"discounteffect giftamount loyaltypoints currency category additionalinfo holderid customerid customersourceid startdate " +
	"expirationdate active redemptionquantity redemptionpercustomer metadata id campaign campaignid giftbalance redemptioncount " +
	"qrcode barcode createdat updatedat loyaltybalance isreferralcode validitytimeframeinterval validitytimeframeduration " +
	"validitydayofweek validationrules "
