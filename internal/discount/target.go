package discount

import (
	"cmp"
	"strconv"
	"strings"
)

// Target selects order lines by product, SKU or collection.
type Target struct {
	SKU        bool   // a SKU; otherwise a product, with all its SKUs
	Collection bool   // a collection of products and SKUs, which ID names
	ID         string // the id in Scrip
	SourceID   string // the id in the shop
}

// API names of target types.
const (
	objectProduct    = "product"
	objectSKU        = "sku"
	objectCollection = "products_collection"
)

// ParseTarget builds a Target from request fields. object defaults to product. An error is a
// *wire.FieldError under path.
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

// Object returns the API name of the target's type.
func (t *Target) Object() string {
	switch {
	case t.SKU:
		return objectSKU
	case t.Collection:
		return objectCollection
	}
	return objectProduct
}

// Covers reports whether t matches the line.
func (t *Target) Covers(it *Item) bool { return t.matches(it) }

// matches reports whether t selects the line. A line without a SKU ID may carry the shop's SKU as
// its source ID.
func (t *Target) matches(it *Item) bool {
	switch {
	case t.Collection:
		return it.Known != nil && it.Known.In(t.ID) == Yes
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

// unnamedLines is the recorded source ID for lines without IDs, which a collection may have
// matched.
const unnamedLines = "scrip:unnamed"

// withoutSKU is the recorded source ID for a product's lines without a SKU, since a collection may
// not contain every SKU.
const withoutSKU = "scrip:no-sku"

// linePositionPrefix prefixes the recorded source ID that selects one line by position.
const linePositionPrefix = "scrip:line:"

func targetAt(place int) Target { return Target{SourceID: linePositionPrefix + strconv.Itoa(place)} }

func (t *Target) isPositional() bool { return strings.HasPrefix(t.SourceID, linePositionPrefix) }

// line returns the index of the line that a positional target selects.
func (t *Target) line() (index int, ok bool) {
	if !t.isPositional() {
		return 0, false
	}

	place, err := strconv.Atoi(t.SourceID[len(linePositionPrefix):])

	return place - 1, err == nil && place > 0
}

func (t *Target) names(id string) bool {
	return id != "" && (sameID(id, t.ID) || sameID(id, t.SourceID))
}

// anyMatches reports whether any target matches the line. An empty list matches all.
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
		// Every stored discount is validated when it is read, so only an error builds its path.
		if t := &targets[i]; t.validate("") != nil {
			return t.validate(path + "[" + strconv.Itoa(i) + "]")
		}
	}

	return nil
}

func (t *Target) validate(path string) error {
	if t.ID == "" && t.SourceID == "" {
		return invalid(path+".id", "is required unless source_id identifies the product or SKU")
	}

	if isValidText(t.ID) && isValidText(t.SourceID) {
		return nil
	}
	return cmp.Or(validateText(path+".id", t.ID), validateText(path+".source_id", t.SourceID))
}

// describeTargets formats targets for a message.
func describeTargets(targets []Target) string {
	if len(targets) == 0 {
		return "any product"
	}
	var names []string
	for i := range targets {
		name := targets[i].SourceID
		if name == "" {
			name = targets[i].ID
		}
		if len(names) == 0 || names[len(names)-1] != name { // one ID may appear as both product and SKU
			names = append(names, name)
		}
	}
	if more := len(names) - targetsShown; more > 0 {
		return strings.Join(names[:targetsShown], ", ") + " or " + strconv.Itoa(more) + " more"
	}
	return strings.Join(names, " or ")
}
