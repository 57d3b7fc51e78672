package promo

import (
	"strconv"
	"strings"
)

// Target names lines of an order by the product or SKU that they are of, or by a collection.
type Target struct {
	SKU        bool   // a SKU; otherwise a product, with all its SKUs
	Collection bool   // a collection of products and SKUs, which ID names
	ID         string // the id in Scrip
	SourceID   string // the id in the shop
}

// The names of the sorts of a target in the API.
const (
	objectProduct    = "product"
	objectSKU        = "sku"
	objectCollection = "products_collection"
)

// ParseTarget reads what a request names. No object means a product. Its error is
// a *wire.FieldError below path.
func ParseTarget(path, object, id, sourceID string) (Target, error) {
	t := Target{SKU: object == objectSKU, Collection: object == objectCollection, ID: id, SourceID: sourceID}
	switch object {
	case objectCollection:
		if t.ID == "" {
			return t, invalid(path+".id", "is required to identify the collection")
		}
		t.SourceID = ""
		return t, nil
	case "", objectProduct, objectSKU:
		return t, nil
	}
	return t, invalid(path+".object", "must be a product, SKU or products_collection")
}

// Object gives the API's name for the sort of the target.
func (t *Target) Object() string {
	switch {
	case t.SKU:
		return objectSKU
	case t.Collection:
		return objectCollection
	}
	return objectProduct
}

// Covers reports whether a line is of what the target names.
func (t *Target) Covers(it *Item) bool { return t.matches(it) }

// matches says whether a line is of what the target names. A line without a SKU
// of its own may carry that of the shop as its source id.
func (t *Target) matches(it *Item) bool {
	switch {
	case t.Collection:
		return it.Known != nil && it.Known.In(t.ID) == Yes
	case it.place != 0 && t.isPlace():
		return *t == targetAt(int(it.place))
	case t.SourceID == withoutSKU && it.SKUID != "":
		return false
	case t.SourceID == unnamedLines:
		return it.ProductID == "" && it.SKUID == "" && it.SourceID == ""
	case t.SKU && (t.names(it.SKUID) || (it.SKUID == "" || t.ID == "") && t.names(it.SourceID)):
		return true
	case !t.SKU && (t.names(it.ProductID) || t.names(it.SourceID)):
		return true
	}
	return it.Known != nil && (t.ID != "" && it.Known.Is(t.SKU, t.ID) || t.SourceID != "" && it.Known.Is(t.SKU, t.SourceID))
}

// unnamedLines is the source id by which a recorded discount means lines without an id: a collection may have had them.
const unnamedLines = "scrip:unnamed"

// withoutSKU is the source id by which it means the lines of a product that name no SKU: the collection may not have each.
const withoutSKU = "scrip:no-sku"

// linePlace begins the source id by which a recorded discount means one line of its order, and no other of that name.
const linePlace = "scrip:line:"

func targetAt(place int) Target { return Target{SourceID: linePlace + strconv.Itoa(place)} }

func (t *Target) isPlace() bool { return strings.HasPrefix(t.SourceID, linePlace) }

func (t *Target) names(id string) bool { return id != "" && (id == t.ID || id == t.SourceID) }

// anyMatches says whether one of the targets names the line. No targets name
// every line.
func anyMatches(targets []Target, it *Item) bool {
	for i := range targets {
		if targets[i].matches(it) {
			return true
		}
	}
	return len(targets) == 0
}

func validateTargets(path string, targets []Target) error {
	for i := range targets {
		t, at := &targets[i], path+"["+strconv.Itoa(i)+"]"
		if t.ID == "" && t.SourceID == "" {
			return invalid(at+".id", "is required unless source_id identifies the product or SKU")
		}
		if err := validateText(at+".id", t.ID); err != nil {
			return err
		}
		if err := validateText(at+".source_id", t.SourceID); err != nil {
			return err
		}
	}
	return nil
}

// targetWords lists what targets name, for a person.
func targetWords(targets []Target) string {
	if len(targets) == 0 {
		return "any product"
	}
	var names []string
	for i := range targets {
		name := targets[i].SourceID
		if name == "" {
			name = targets[i].ID
		}
		if len(names) == 0 || names[len(names)-1] != name { // one id may stand for a product and an SKU
			names = append(names, name)
		}
	}
	if more := len(names) - targetsShown; more > 0 {
		return strings.Join(names[:targetsShown], ", ") + " or " + strconv.Itoa(more) + " more"
	}
	return strings.Join(names, " or ")
}
