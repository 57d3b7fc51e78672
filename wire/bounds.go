package wire

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/importer/csvrows"
)

// The bounds of a message (P10). The size of a body as a whole is bounded by
// whoever reads it from the network, before anything here sees it. The reasons of
// those that are the product's stand in coupon/limits.go.
const (
	IntMax          = coupon.IntMax
	DepthMax        = coupon.JSONDepthMax
	RedeemablesMax  = coupon.RedeemablesMax
	OrderItemsMax   = coupon.OrderItemsMax
	BatchMax        = coupon.BatchMax
	IDBytesMax      = coupon.SourceIDBytesMax
	KeyCharsMax     = coupon.IdempotencyKeyBytesMax
	CSVLineBytesMax = coupon.CSVLineBytesMax

	// IdentifiersMax is how many identifiers a request names, and IdentifierNameBytesMax
	// how long such a name is: each may be looked up under every limit of a campaign.
	IdentifiersMax         = 8
	IdentifierNameBytesMax = 64

	// listMax is how many elements a list in a body may have where nothing else is said.
	listMax = 500

	// TextBytesMax bounds names, reasons and other free text of a request.
	TextBytesMax = 1024

	// CodeBytesMax bounds a code before it is normalised: 512 bytes once
	// normalised, and as much again for white space that trimming removes.
	CodeBytesMax = 1024

	// CSVColumnsMax bounds the header row; unknown columns become metadata keys.
	CSVColumnsMax = csvrows.ColumnsMax
)
