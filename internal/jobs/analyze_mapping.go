package jobs

import (
	"cmp"
	"errors"
	"io"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/importer/mapping"
	"github.com/scrip-engine/scrip/internal/importer/spreadsheet"
	"github.com/scrip-engine/scrip/wire"
)

// survey applies the mapping and raises questions about the remaining unknown columns. Exports of
// known systems raise none.
func (s *source) survey(q *Asked, pace func(record) error) (session *mapping.Talk, err error) {
	err = s.openTable(func(rows *spreadsheet.Table) error {
		header := rows.Header()
		session = mapping.NewTalk(ListOfCodes, header, q.Reading.Answers, q.Memory)
		known, err := bindMapping(session, header, &q.Reading)
		if err != nil || codefile.IsOfRejects(header) {
			return err
		}
		list, err := mapping.OfCodes(header, q.Reading, q.Now)
		if err != nil {
			return err
		}
		needsMapping := !known && list.Needed()
		if q.Check != nil || session.Mapped() {
			rows.Rewrite(session.Observe)
		} else if !needsMapping {
			return nil
		}
		for row := int64(1); ; row++ {
			cells, err := rows.Read()
			var bad *spreadsheet.RowError
			if errors.Is(err, io.EOF) {
				break
			} else if err != nil && !errors.As(err, &bad) {
				return err
			} else if err == nil && needsMapping {
				list.Add(cells, rows.Line())
			}
			if err := pace(record{row: row}); err != nil {
				return err
			}
		}
		if needsMapping {
			list.Ask(session)
		}
		return nil
	})
	return session, err
}

// bindMapping compiles the mapping into how, and reports whether the file has a known export format.
func bindMapping(session *mapping.Talk, header []string, reading *wire.ImportReading) (known bool, err error) {
	session.Map(reading.Map)
	sense, err := codefile.SenseOf(header, *reading)
	if err != nil {
		return false, err
	}
	probe := *reading
	probe.From = cmp.Or(reading.From, session.Setting("format"))
	export, unreadable := translate(header, nil, &probe) // reported when the rows are read
	var locked []string
	for i, name := range header {
		name = strings.TrimSpace(name)
		if unreadable != nil || export != nil && (export.from.Describe(i) != "" || !slices.Contains(export.from.Columns(), name)) {
			locked = append(locked, name)
		}
		switch sense.Fields[i] {
		case "reported":
			sense.Fields[i] = "ignore"
		case "said":
			sense.Fields[i] = "metadata"
		}
	}
	session.Bind(sense.Fields, locked, reading)
	return export != nil || unreadable != nil, nil
}

// detection describes the last reading for the mapping table.
func (t *tally) detection(reading *wire.ImportReading) mapping.Detection {
	d := mapping.Detection{Settings: map[string]string{}, Unconfirmed: map[string]string{}, Value: mapping.CodeValue}
	if reading.From != originNone {
		d.Settings["format"] = reading.From
	}
	if t.singleUse > 0 && !reading.Quantity.Set {
		d.Settings[wire.QuestionLimit] = wire.MeansOnce
	}
	// The reader reports the remaining ambiguities only as text.
	messages := strings.Join(slices.Concat(t.report.Notes, t.report.Refused), "\n")
	for _, name := range [...]string{wire.QuestionAmounts, wire.QuestionDates} {
		if strings.Contains(messages, "--"+name) {
			d.Settings[name] = ""
			d.Unconfirmed["@"+name] = ""
		}
	}
	for _, c := range t.report.Columns {
		if strings.HasPrefix(c.Form, "money") {
			d.Settings[wire.QuestionAmounts] = reading.Amounts
		} else if c.Form != "" {
			d.Settings[wire.QuestionDates] = reading.Dates
		}
		if c.Field == "value" && slices.ContainsFunc(t.report.Refused, func(text string) bool { return strings.HasPrefix(text, c.Name) && strings.Contains(text, "15 %") }) {
			d.Unconfirmed[c.Name] = "percent_fraction"
		}
	}
	return d
}

// previewing adds the first three codes of a dry run to its preview, and the first of each other type.
func (t *tally) previewing(add func(record) error) func(record) error {
	if t.q.Check == nil {
		return add
	}
	return func(rec record) error {
		r, before := &t.report, t.report.Codes
		if err := add(rec); err != nil || r.Codes == before {
			return err
		}
		kind := mapping.CodeType(rec.item)
		if len(r.Preview) >= 3 && slices.ContainsFunc(r.Preview, func(row wire.ImportRow) bool { return mapping.CodeType(row.As) == kind }) {
			return nil
		}
		row, balance := t.rowOf(&rec, ""), int64(0)
		if rec.item.Gift != nil {
			balance = giftBalance(rec.item)
		}
		row.OrderBefore, row.OrderAfter = mapping.SampleOrder(rec.item, balance, t.q.Reading.Currency)
		r.Preview = append(r.Preview, row)
		return nil
	}
}

// withoutRedundantCap removes a maximum discount that an amount off the order cannot exceed. Shops
// fill that column in every row, but only percentages accept it.
func withoutRedundantCap(v *wire.VoucherImport) *wire.VoucherImport {
	if v == nil || v.Discount == nil {
		return v
	}
	d := v.Discount
	if !d.AmountOff.Set || d.AmountLimit.Or(-1) < d.AmountOff.Value || d.Effect != "" && d.Effect != wire.EffectApplyToOrder {
		return v
	}
	v = cloneItem(v)
	v.Discount.AmountLimit = wire.Opt[int64]{}
	return v
}
