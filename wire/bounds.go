package wire

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/money"
)

// Message limits (P10). The transport limits total body size before decoding. See internal/coupon/limits.go
// for the rationale of product limits.
const (
	IntMax          = money.IntMax
	DepthMax        = coupon.JSONDepthMax
	RedeemablesMax  = coupon.RedeemablesMax
	OrderItemsMax   = coupon.OrderItemsMax
	BatchMax        = coupon.BatchMax
	IDBytesMax      = coupon.SourceIDBytesMax
	KeyCharsMax     = coupon.IdempotencyKeyBytesMax
	CSVLineBytesMax = coupon.CSVLineBytesMax

	// IdentifiersMax and IdentifierNameBytesMax limit a request's identifiers, each of which may be
	// looked up for every campaign limit.
	IdentifiersMax         = 8
	IdentifierNameBytesMax = 64

	// listMax is the default maximum list length.
	listMax = 500

	// TextBytesMax bounds names, reasons and other free text of a request.
	TextBytesMax = 1024

	// CodeBytesMax bounds a code before it is normalised: 512 bytes once
	// normalised, and as much again for white space that trimming removes.
	CodeBytesMax = 1024
)
