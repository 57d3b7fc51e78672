package pricing

import (
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"testing"

	"go.yaml.in/yaml/v4"
)

// example is an entry of a file in testdata. Its README describes the fields.
type example struct {
	Example string
	Offers  []exampleOffer
	Cart    []string
	Receipt string
}

func TestExamples(t *testing.T) {
	t.Parallel()

	files, err := filepath.Glob("testdata/*.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("found no examples: %v", err)
	}

	for _, file := range files {
		for _, e := range readExamples(t, file) {
			t.Run(e.Example, e.check)
		}
	}
}

func readExamples(t *testing.T, file string) (examples []example) {
	text, err := os.ReadFile(file)
	if err == nil {
		err = yaml.Load(text, &examples, yaml.WithKnownFields())
	}

	if err != nil {
		t.Fatalf("%s: %v", file, err)
	}

	return examples
}

func (e example) check(t *testing.T) {
	in, untouched := e.input(t), e.input(t)
	ws := &Workspace{Pool: new(Pool)}

	result := Price(in, ws)
	if got := receiptOf(result); got != e.Receipt {
		t.Fatalf("receipt:\n%swant:\n%s", got, e.Receipt)
	}

	if !reflect.DeepEqual(in.Order, untouched.Order) || !slices.EqualFunc(in.Offers, untouched.Offers, hasSameState) {
		t.Error("pricing has modified its input")
	}

	if in.Purpose == ForReport || !result.Applies() {
		return
	}

	// Redeeming the quote gives the same lines, whatever has happened to the terms since.
	quote, err := DecodeQuote(result.AppendQuote(nil))
	if err != nil {
		t.Fatal(err)
	}

	in.Purpose, in.Quote = ForRedemption, quote

	for _, offer := range in.Offers {
		if offer.Discount != nil {
			offer.Discount = parseDiscount(t, "1% off the order")
		}
	}

	if got, want := linesOfReceipt(Price(in, ws)), linesOfReceipt(result); got != want {
		t.Errorf("redemption of the quote:\n%swant:\n%s", got, want)
	}
}

func hasSameState(a, b *Offer) bool {
	return a.Facts == b.Facts && reflect.DeepEqual(a.OfferBuffers, b.OfferBuffers) && reflect.DeepEqual(a.Discount, b.Discount)
}

func linesOfReceipt(r *Result) (text string) {
	money := r.Cart.Currency.Decimal

	for i, item := range r.Cart.Order.Items {
		line := &r.Cart.Stack.Result().Lines[i]
		text += item.SourceID + " " + money(line.Amount)

		for k, p := range r.Applied {
			if off := r.Cart.OwnSteps()[k].Lines[i]; off > 0 {
				text += fmt.Sprintf(" - %s %s", p.Requested.ID, money(off))
			}
		}

		text += " = " + money(line.TotalAmount()) + "\n"
	}

	return text
}

func receiptOf(r *Result) string {
	text, money := linesOfReceipt(r), r.Cart.Currency.Decimal

	overLimit := r.OverLimit().Total()
	if overLimit > 0 {
		text += "over the limit " + money(overLimit) + "\n"
	}

	text += "total " + money(r.Cart.Stack.Result().TotalAmount-overLimit) + "\n"

	for i := range r.Verdicts {
		if p := &r.Verdicts[i]; !slices.Contains(r.Applied, p) {
			text += p.Requested.ID + ": " + reasonOf(p) + "\n"
		}
	}

	return text
}

func reasonOf(p *Verdict) string {
	switch {
	case p.Check.Refuses:
		return p.Check.Outcome.Key()
	case p.Selection != nil:
		return p.Selection.Lost
	}

	return p.Skip
}
