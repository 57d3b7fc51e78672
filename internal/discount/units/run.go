package units

import (
	"cmp"
	"strings"
)

// Run is a span of identical units.
type Run struct {
	Span

	// Product ranks the line by its IDs. Article also distinguishes list prices and attributes, so
	// the units of one article are interchangeable until an offer treats them differently.
	Product, Article int

	Price int64 // remaining price of one unit
	Off   int64 // proposed discount on one unit; 0 outside an evaluation

	State      State
	RequiredBy Steps // the steps whose purchase condition these units met

	remainder int64 // of Off, while Scale rounds it
}

// State records what earlier steps did to a run.
type State uint8

const (
	Uncounted  State = 1 << iota // the amount of a line without a quantity
	ListedFree                   // the shop's own price is zero
	Waived                       // discounts took the whole price
	Given                        // a UNIT discount made the units free
	Discounted                   // an item discount applies
	Claimed                      // the units take part in an automatic item promotion
	OnSale                       // a sale reduced the price, which makes them neither Discounted nor Claimed

	// Unpaid units meet no purchase condition.
	Unpaid = Uncounted | ListedFree | Waived | Given
)

// Is reports whether the run has any of the states.
func (r Run) Is(states State) bool { return r.State&states != 0 }

// Steps is an immutable, comparable set of step indexes.
type Steps string

// With returns the set with a later step added.
func (s Steps) With(step int) Steps { return s + Steps(rune(step)) }

// Intersects reports whether the sets share a step.
func (s Steps) Intersects(other Steps) bool {
	return s != "" && strings.ContainsAny(string(s), string(other))
}

// Compare defines the canonical order of runs: by article, then most expensive first.
func Compare(a, b Run) int {
	if a.Article != b.Article {
		return cmp.Compare(a.Article, b.Article)
	}

	return cmp.Or(
		cmp.Compare(b.Price, a.Price),
		cmp.Compare(a.State, b.State),
		cmp.Compare(a.RequiredBy, b.RequiredBy),
		cmp.Compare(b.Off, a.Off),
		comparePositions(a.Span, b.Span),
	)
}

// CheapestFirst orders runs by ascending remaining price.
func CheapestFirst(a, b Run) int {
	if a.Price != b.Price {
		return cmp.Compare(a.Price, b.Price)
	}

	return Compare(a, b)
}

// DearestFirst orders runs by descending remaining price.
func DearestFirst(a, b Run) int {
	if a.Price != b.Price {
		return cmp.Compare(b.Price, a.Price)
	}

	return Compare(a, b)
}

// ByPosition orders runs as the cart lists them.
func ByPosition(a, b Run) int { return comparePositions(a.Span, b.Span) }

// Interchangeable reports whether two runs differ only in position.
func Interchangeable(a, b *Run) bool {
	samePrice := a.Price == b.Price && a.Off == b.Off
	sameHistory := a.State == b.State && a.RequiredBy == b.RequiredBy

	return a.Article == b.Article && samePrice && sameHistory
}

// SameArticle reports whether two runs belong to one article.
func SameArticle(a, b *Run) bool { return a.Article == b.Article }

// SameProduct reports whether two runs belong to one product.
func SameProduct(a, b *Run) bool { return a.Product == b.Product }

// SameLine reports whether two runs belong to one line.
func SameLine(a, b *Run) bool { return a.Line == b.Line }

// between returns the run restricted to the units numbered from first up to end.
func (r Run) between(first, end int64) Run {
	r.First, r.Count = first, end-first
	return r
}
