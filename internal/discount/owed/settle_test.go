package owed

import "testing"

// Two discounts lapse on three items of 10.00, and the return can collect neither.
func TestBookKeepsTheListPriceOfEachLine(t *testing.T) {
	t.Parallel()

	const price = 1000

	ledgerAt := func(paid ...int64) *Ledger {
		l := &Ledger{Unitemized: NewEntry(0, 2)}

		for line, amount := range paid {
			entry := NewEntry(line, 2)
			entry.Count, entry.Paid = 1, amount
			l.Entries = append(l.Entries, entry)
		}

		return l
	}

	for first := range int64(30) {
		for second := range int64(30) {
			books := Books{Kinds: []Kind{Discount, Discount}, Coin: 1}
			books.Cash, books.Steps = []int64{price - first, price - second, price, 0}, []int64{first, second}

			repriced := ledgerAt(price, price, price)
			repriced.Book(books, ledgerAt(900, 900, 930))

			for _, entry := range repriced.Entries {
				if got := entry.Paid + Sum(entry.Steps); got != price {
					t.Fatalf("discounts of %d and %d: line %d adds up to %d, want %d", first, second, entry.Line, got, price)
				}
			}

			if got := repriced.Totals(3).Steps; got[0] != first || got[1] != second {
				t.Fatalf("discounts = %v, want %d and %d", got, first, second)
			}
		}
	}
}
