package codefile

import (
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// Values with inline terms: "20% (max £15)", "£5 off when you spend £25". Any unknown word leaves
// the cell unchanged.

var termSigns = strings.NewReplacer("(", " ", ")", " ", ", ", " ", "%", "% ")

// withoutTerms records the terms in cell and returns the bare value.
func (row *csvRow) withoutTerms(cell string) string {
	if row.analyzer == nil || !strings.ContainsAny(cell, " (") {
		return cell
	}
	if vocabulary.IsName(vocabulary.HalfCells, spelling.Fold(cell)) {
		return "50%"
	}
	tokens := strings.Fields(termSigns.Replace(cell))
	at := slices.IndexFunc(tokens, isTermWord)
	if at < 1 {
		return cell
	}
	value := strings.Join(tokens[:at], " ")
	gives, problem := parseNumeral(value)
	terms, ok := row.termsOf(tokens[at:], cell, gives.percent)
	if problem != "" || !ok || len(terms) == 0 {
		return cell
	}
	row.money, row.inPhrase = append(row.money, terms...), true
	return value + " off"
}

func isTermWord(word string) bool {
	return !strings.ContainsAny(word, digits) && vocabulary.IsName(vocabulary.MostWords+vocabulary.LeastWords+vocabulary.BesideLeastWords+vocabulary.OffWords, spelling.Fold(word))
}

// termsOf parses a sequence of keywords, each followed by an amount.
func (row *csvRow) termsOf(tokens []string, cell string, percent bool) (terms []csvMoney, ok bool) {
	for {
		begin := slices.IndexFunc(tokens, func(word string) bool { return !isTermWord(word) })
		if begin < 0 {
			return terms, true
		}
		end := len(tokens)
		if next := slices.IndexFunc(tokens[begin:], isTermWord); next >= 0 {
			end = begin + next
		}
		has := func(list string) bool {
			return slices.ContainsFunc(tokens[:begin], func(word string) bool { return vocabulary.IsName(list, spelling.Fold(word)) })
		}
		f, problem := parseNumeral(strings.TrimSuffix(strings.Join(tokens[begin:end], " "), "+"))
		column := *row.column
		column.unit, f.major = "", true
		term := csvMoney{column: &column, cell: cell, figure: f}
		switch {
		case problem != "" || f.percent || f.currency != "" && currenciesOf(f.currency) == "":
			return nil, false
		case has(vocabulary.LeastWords), f.currency != "" && has(" off ") && !has(vocabulary.MostWords):
			column.name, term.at = "minimum_order_amount", func(r *csvRow) *wire.Opt[int64] { return &r.conditions().MinimumAmount }
		// "on orders up to 100.00" is not a cap
		case percent && has(vocabulary.MostWords) && !has(vocabulary.BesideLeastWords):
			column.name, term.at = "discount_amount_limit", func(r *csvRow) *wire.Opt[int64] { return &r.amountLimit }
		default:
			return nil, false
		}
		terms, tokens = append(terms, term), tokens[end:]
	}
}
