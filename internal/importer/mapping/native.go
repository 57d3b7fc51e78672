package mapping

import (
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// isNativeHeader reports whether a file was written for Scrip, whose format stores further text
// columns as metadata. Handwritten lists also have "Code" and "Discount", so such spellings count
// only next to a type column, or if a campaign supplies the terms.
func (l *Codes) isNativeHeader(header []string) bool {
	if l.code < 0 || !vocabulary.Has(vocabulary.FirstColumns, spelling.Fold(header[l.code])) {
		return false
	}

	hasType := slices.ContainsFunc(header, func(name string) bool {
		return vocabulary.Has(" vouchertype discounttype ", spelling.Fold(name))
	})

	return hasType || l.campaign || strings.TrimSpace(header[l.code]) == "code"
}

// isLabel reports whether a question concerns text, such as a channel or region, in which neither
// the header nor a value suggests an amount, limit, date, owner, type or status.
func (l *Codes) isLabel(q *question) bool {
	c := q.column

	isText := slices.Contains([]string{wire.QuestionState, wire.QuestionFilled, wire.QuestionRemarks}, q.kind)
	isMetadata := c.field == "" && !l.detected.Reads(c.index) && !l.rejects(c)
	if !isText || !isMetadata {
		return false
	}

	namesTerms := slices.ContainsFunc([]string{vocabulary.State, vocabulary.Limit, vocabulary.End}, c.headerMatches)
	hasTerms := slices.ContainsFunc([]func(*value) bool{isNumber, isDate, isEnd, isKind}, c.any) || c.mostly(isWeekdays)

	return !namesTerms && !hasTerms && !l.looksLikeStatus(c)
}

func (l *Codes) looksLikeStatus(c *column) bool {
	if c.isBoolean() || l.hasCodes(c) {
		return true
	}

	if c.headerMatches(vocabulary.Target) { // "web" is no mark under Channel, nor "NO" a status under Region
		return false
	}

	return c.isMark() || c.isStateCodes() || c.any(func(v *value) bool {
		means := CodeValue("status", v.text)
		return means != "" && means != active
	})
}
