package bulk

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/importer/fieldnames"
	"github.com/scrip-engine/scrip/internal/importer/products"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/text/datetext"
	"github.com/scrip-engine/scrip/wire"
)

// checkHeader rejects missing, duplicate or entirely unknown columns. It returns the metadata
// columns and the skipped password columns. Only filled metadata columns can be duplicates.
func checkHeader(c *core.Call, k *rowKind, header []string, filled map[int]bool) (metadata, secret []string, err error) {
	seen, known, columns := map[string]string{}, map[string]bool{}, k.columns.Of(header)
	for i, cell := range header {
		cell = strings.TrimSpace(cell)
		if cell == "" {
			continue
		}
		if columns[i].As == fieldnames.Ignored {
			secret = append(secret, cell)
			continue
		}
		name, member := strings.ToLower(metadataName(cell)), columns[i].Member
		if member != "" {
			name, known[member] = member, true
		} else if cell != priceUnit && (!isDefaultExport(header) || !isGeneratedColumn(cell)) {
			metadata = append(metadata, metadataName(cell))
		}
		if member == "" && !filled[i] {
			continue
		}
		if member == "" {
			name = "metadata." + name // metadata.price does not conflict with price
		}
		if first, duplicate := seen[name]; duplicate {
			return nil, nil, core.Fail(c, wire.KeyInvalidPayload, "Duplicate column: "+strconv.Quote(first)+" and "+strconv.Quote(cell))
		}
		seen[name] = cell
	}
	if err := checkKnownColumns(c, k, header, known); err != nil {
		return nil, nil, err
	}
	return metadata, secret, nil
}

// checkKnownColumns rejects a header that lacks a required field, or has no field at all.
func checkKnownColumns(c *core.Call, k *rowKind, header []string, known map[string]bool) error {
	const parted = ". Separate cells with commas, semicolons, tabs or |; the first header cell is "
	for _, need := range k.needs {
		if !known[need] && len(known) > 0 {
			return core.Fail(c, wire.KeyInvalidPayload, "The file has no column "+need+", which identifies each row. If it is an export, include this column: --fields "+need+","+header[0])
		}
		if !known[need] {
			return core.Fail(c, wire.KeyInvalidPayload, "The file has no column "+need+parted+strconv.Quote(header[0]))
		}
	}
	if len(known) == 0 {
		return core.Fail(c, wire.KeyInvalidPayload, "The file has no recognized column, such as source_id"+parted+strconv.Quote(header[0]))
	}
	return nil
}

// objectOf returns a row's JSON request.
func (b *Bulk) objectOf(c *core.Call, k *rowKind, row *jobs.Row) ([]byte, error) {
	if row.Object != nil {
		return row.Object, nil
	}

	return b.objectOfCells(c, k, row)
}

// objectOfCells converts a CSV row to a JSON request, omitting empty cells.
func (b *Bulk) objectOfCells(c *core.Call, k *rowKind, row *jobs.Row) ([]byte, error) {
	v, header, cells := b.core.Catalog.View(), row.Header, row.Cells
	var schema *discount.Schema
	if d, ok := v.DocumentByRef(c.Caller.Project, catalog.DocumentSchema, k.schema); ok {
		schema, _ = b.domain.Schemas.Of(d)
	}
	columns := k.columnsOf(header)
	currency, err := currencyOfPrices(c, domain.ProjectOf(c, v).Currency, columns, cells)
	if err != nil {
		return nil, err
	}
	cells = b.cleanProductCells(c, k, row, currency)
	object, metadata, address := map[string]any{}, map[string]json.RawMessage{}, map[string]string{}
	own, unit := isDefaultExport(header), unitOfPrices(header, cells)
	for i, cell := range cells {
		cell = fieldnames.Cell(cell)
		if i >= len(header) {
			return nil, core.Fail(c, wire.KeyInvalidPayload, "The row has more cells than the header")
		}
		column := columns[i]
		column.Member, cell = column.MemberOf(cell), fieldnames.Plain(column.Member, cell)
		if problem := fieldnames.CheckIdentifier(column.Member, cell); problem != "" {
			return nil, core.Field(c, wire.KeyInvalidPayload, column.Member, "is "+strconv.Quote(cell)+", which "+problem)
		}
		switch part, isAddress := strings.CutPrefix(column.Member, "address."); {
		case cell == "" || column.As == fieldnames.Ignored || column.As == fieldnames.ProjectCurrency:
		case isAddress:
			address[part] = cell
		case k.persons && header[i] == "address" && strings.HasPrefix(cell, "{"): // export format
			if json.Unmarshal([]byte(cell), &address) != nil {
				return nil, core.Field(c, wire.KeyInvalidPayload, "address", "must be a JSON object")
			}
		case column.As == fieldnames.Metadata:
			if json.Unmarshal([]byte(cell), &metadata) != nil {
				return nil, core.Field(c, wire.KeyInvalidPayload, "metadata", "must be a JSON object")
			}
		case own && isGeneratedColumn(header[i]) || unit != "" && header[i] == priceUnit:
		case column.As == fieldnames.Money && unit == wire.AmountsMinor:
			if !json.Valid([]byte(cell)) {
				return nil, core.Field(c, wire.KeyInvalidPayload, column.Member, "must be in minor units, as in the export")
			}
			object[column.Member] = json.RawMessage(cell)
		case own && column.As == fieldnames.Date:
			object[column.Member] = cell
		case column.Member == "currency":
			object[column.Member] = currency
		case column.Member != "":
			value, err := valueOf(c, &column, cell, currency, row.Dates)
			if err != nil {
				return nil, err
			}
			object[column.Member] = value
		default:
			name := metadataName(header[i])
			if name == "" {
				return nil, core.Fail(c, wire.KeyInvalidPayload, "A cell is in a column without a name")
			}
			metadata[name] = schema.FromText(name, cell)
		}
	}
	// rows with an ID were accepted by another server
	if email, _ := object["email"].(string); email != "" && object["id"] == nil && coupon.EmailName(email, false) == "" {
		return nil, core.Field(c, wire.KeyInvalidPayload, "email", "is "+strconv.Quote(email)+", which is not an email address: use one like ann@shop.example, or leave it empty")
	}
	return joinObject(k, object, metadata, address)
}

func joinObject(k *rowKind, object map[string]any, metadata map[string]json.RawMessage, address map[string]string) ([]byte, error) {
	if k.isProduct() {
		if _, err := products.FitMetadata(metadata); err != nil {
			return nil, err
		}
	}

	fieldnames.JoinName(object)
	if len(metadata) > 0 {
		object["metadata"] = metadata
	}
	if len(address) > 0 {
		object["address"] = address
	}
	return json.Marshal(object)
}

// currencyOfPrices returns the row's currency, defaulting to home.
func currencyOfPrices(c *core.Call, home string, columns []fieldnames.Column, cells []string) (string, error) {
	cell := func(member string) (string, fieldnames.Kind) {
		i := slices.IndexFunc(columns, func(column fieldnames.Column) bool { return column.Member == member })
		if i < 0 || i >= len(cells) {
			return "", fieldnames.Ignored
		}
		return strings.TrimSpace(cells[i]), columns[i].As
	}
	input, as := cell("currency")
	price, _ := cell("price")
	switch {
	case input == "":
		return home, nil
	case as != fieldnames.ProjectCurrency:
		return codefile.CurrencyOf(input), nil
	case price == "":
		return home, nil
	}
	return home, campaigns.CheckPriceCurrency(c, input, home)
}

// metadataName strips the "metadata." prefix that exports add.
func metadataName(header string) string {
	const prefix = "metadata."
	name := strings.TrimSpace(header)
	if len(name) > len(prefix) && strings.EqualFold(name[:len(prefix)], prefix) {
		return name[len(prefix):]
	}
	return name
}

// unitOfPrices returns the row's price unit, or "" for ordinary decimal prices.
func unitOfPrices(header, cells []string) string {
	if i := slices.Index(header, priceUnit); i >= 0 && i < len(cells) && (cells[i] == wire.AmountsMinor || cells[i] == wire.AmountsMajor) {
		return cells[i]
	}
	if isDefaultExport(header) {
		return wire.AmountsMinor
	}
	return ""
}

// isDefaultExport recognizes a default product or SKU export, whose prices are in minor units.
func isDefaultExport(header []string) bool {
	return slices.Contains(header, "id") && slices.Contains(header, "created_at") && slices.Contains(header, "price") && slices.Contains(header, "image_url")
}

func isGeneratedColumn(header string) bool {
	return header == "id" || header == "created_at" || header == "updated_at"
}

func valueOf(c *core.Call, r *fieldnames.Column, cell, currency, dates string) (any, error) {
	switch r.As {
	case fieldnames.Money:
		unit, err := money.ParseCurrency(currency)
		if err != nil {
			return nil, core.Field(c, wire.KeyInvalidPayload, "currency", "is not an ISO 4217 currency code")
		}
		amount, problem := codefile.MajorAmount(cell, unit.String())
		if problem != "" {
			return nil, core.Field(c, wire.KeyInvalidPayload, r.Member, "is "+strconv.Quote(cell)+", which "+problem)
		}
		return amount, nil
	case fieldnames.Date:
		day, problem := datetext.Birthdate(cell, dates)
		if problem != "" {
			return nil, core.Field(c, wire.KeyInvalidPayload, r.Member, "is "+strconv.Quote(cell)+", which "+problem)
		}
		return day, nil
	case fieldnames.List:
		var list []string
		if json.Unmarshal([]byte(cell), &list) == nil { // export format
			return list, nil
		}
		for part := range strings.SplitSeq(cell, ",") {
			list = append(list, strings.TrimSpace(part))
		}
		return list, nil
	case fieldnames.Object:
		for _, text := range [...]string{cell, strings.ReplaceAll(cell, "'", `"`)} {
			if json.Valid([]byte(text)) {
				return json.RawMessage(text), nil
			}
		}
		return nil, core.Field(c, wire.KeyInvalidPayload, r.Member, "must be an object like {'color':'blue'}")
	}
	return cell, nil
}
