package cli

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/fieldnames"
)

// knownColumn is a supported input column.
type knownColumn struct {
	key   string
	label string // its name in the documentation
	names string // accepted headers, lowercase without punctuation
}

var knownColumns = [...]knownColumn{
	{"code", "code", "code vouchercode voucher coupon couponcode voucherid"},
	{"order", "order_id", "order orderid ordernumber ordersourceid sourceid"},
	{"key", "idempotency_key", "key idempotencykey"},
	{"id", "redemption_id", "id redemptionid"},
	{"of", "redemption", "redemption parentredemptionid"}, // a refund's redemption, or a stacked redemption's parent
	{"customer", "customer", "customer customersourceid customerid"},
	{"total", "order_total", "orderamount ordertotal total"},
	{"amount", "amount", "amount credits"},
	{"back", "refunded", "rolledbackamount refunded refundedamount"},
	{"currency", "currency", "currency ordercurrency"},
	{"state", "status", "status result"},
	{"object", "object", "object"},
	{"kind", "type", "type kind"},
	{"date", "date", "date createdat created time timestamp paidat orderdate"},
	{"reason", "reason", "reason"},
	{"past", "past", "past"},
}

func columnOf(name string) *knownColumn {
	name = strings.ToLower(strings.NewReplacer(" ", "", "_", "", "-", "", ".", "").Replace(name))
	for i := range knownColumns {
		if slices.Contains(strings.Fields(knownColumns[i].names), name) {
			return &knownColumns[i]
		}
	}
	return nil
}

type columnMapping struct {
	Read    []readColumn `json:"read"`
	NotRead []string     `json:"not_read,omitempty"` // by their names in the file
	at      map[string]int
}

type readColumn struct {
	Name string `json:"name"` // in the file
	As   string `json:"as"`
}

func newColumns(header []string) (c columnMapping) {
	c.at = map[string]int{}
	for i, name := range header {
		column := columnOf(name)
		if column == nil {
			if strings.TrimSpace(name) != "" {
				c.NotRead = append(c.NotRead, name)
			}
			continue
		}
		if first, duplicate := c.at[column.key]; duplicate {
			c.NotRead = append(c.NotRead, fmt.Sprintf("%s (%s is read as %s)", name, header[first], column.label))
			continue
		}
		c.at[column.key] = i
		c.Read = append(c.Read, readColumn{name, column.label})
	}
	return c
}

// missing returns an error if a required column is absent.
func (c *columnMapping) missing() error {
	has := func(columns ...string) bool {
		return slices.ContainsFunc(columns, func(column string) bool { _, ok := c.at[column]; return ok })
	}
	switch {
	case !has("code"):
		return errors.New("no code column found: name it code. Scrip exports use voucher_code or voucher_id")
	case !has("order", "key", "id"):
		return fmt.Errorf("redemptions of the same code cannot be distinguished: add a column order_id, idempotency_key or redemption_id. Not read: %s", c.notRead())
	}
	return nil
}

// lines formats the mapped and ignored columns.
func (c *columnMapping) lines() (read, notRead string) {
	var names []string
	for _, column := range c.Read {
		if column.Name != column.As {
			column.Name += " as " + column.As
		}
		names = append(names, column.Name)
	}
	return strings.Join(names, ", "), c.notRead()
}

func (c *columnMapping) notRead() string {
	if len(c.NotRead) == 0 {
		return ""
	}
	var others []string
	for _, column := range knownColumns {
		if _, read := c.at[column.key]; !read {
			others = append(others, column.label)
		}
	}
	return fmt.Sprintf("%s. Other supported columns: %s", strings.Join(c.NotRead, ", "), strings.Join(others, ", "))
}

// cell returns a column's value without spreadsheet escaping.
func (c *columnMapping) cell(cells []string, column string) string {
	i, ok := c.at[column]
	if !ok || i >= len(cells) {
		return ""
	}
	return strings.TrimSpace(fieldnames.Cell(strings.TrimSpace(cells[i])))
}
