package quotetoken

import (
	"encoding/binary"
	"errors"
	"time"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/encoding/binread"
)

// Lifetime is how long a token can be paid.
const Lifetime = 35 * 24 * time.Hour

// Origin describes where and for whom a quote was made. It is known once the reservation is committed.
type Origin struct {
	IssuedAt   int64     // replicated time, in Unix milliseconds
	ExpiresAt  int64     // in Unix milliseconds
	Epoch      int64     // the project's catalog.Project.QuoteTokensRevoked at that time
	Generation uint16    // of the data; a restore starts another
	Store      string    // its ID; empty for none
	Customer   coupon.ID // zero for a guest
}

// Contents is what a payment needs of its validation.
type Contents struct {
	Request []byte // the validation's body as JSON, without PINs and lines
	Lines   []byte // see AppendLines
	Amounts []byte // see AppendAmounts
	Steps   []byte // the pricing.Quote that the reservation stores; may be empty
}

// Token is an opened token.
type Token struct {
	ID [nonceBytes]byte // random
	Origin
	Contents
}

// The plaintext is the origin, followed by the contents. Numbers are uvarints, and texts are length-prefixed:
//
//	origin:   issued at, expires at, epoch, generation, customer's slot and sequence, store
//	contents: request, lines, amounts, steps

func (o *Origin) append(dst []byte) []byte {
	dst = appendNumbers(dst, o.IssuedAt, o.ExpiresAt, o.Epoch, int64(o.Generation), int64(o.Customer.Slot), int64(o.Customer.Seq))

	return appendText(dst, o.Store)
}

// decode returns the bytes that follow the origin.
func (o *Origin) decode(src []byte) (rest []byte, err error) {
	r := binread.New(src)

	o.IssuedAt, o.ExpiresAt = int64(r.Uvarint()), int64(r.Uvarint())
	o.Epoch, o.Generation = int64(r.Uvarint()), uint16(r.Uvarint())
	o.Customer = coupon.ID{Slot: uint16(r.Uvarint()), Seq: r.Uvarint()}
	o.Store = string(r.Bytes(len(src)))

	if !r.Ok() {
		return nil, errors.New(r.Fault())
	}

	return src[len(src)-r.Len():], nil
}

func (c *Contents) append(dst []byte) []byte {
	for _, part := range [...][]byte{c.Request, c.Lines, c.Amounts, c.Steps} {
		dst = appendText(dst, part)
	}

	return dst
}

func (c *Contents) decode(src []byte) error {
	r := binread.New(src)

	for _, part := range [...]*[]byte{&c.Request, &c.Lines, &c.Amounts, &c.Steps} {
		*part = r.Bytes(len(src))
	}

	if fault := r.End(); fault != "" {
		return errors.New(fault)
	}

	return nil
}

func appendNumbers(dst []byte, numbers ...int64) []byte {
	for _, n := range numbers {
		dst = binary.AppendUvarint(dst, uint64(n))
	}

	return dst
}

func appendText[T string | []byte](dst []byte, text T) []byte {
	return append(binary.AppendUvarint(dst, uint64(len(text))), text...)
}
