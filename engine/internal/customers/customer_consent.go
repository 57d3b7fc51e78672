package customers

import (
	"context"
	"encoding/json"
	"maps"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/wire"
)

// A consent, such as a newsletter opt-in, is a boolean in the customer metadata schema. Rules and
// segments can therefore use it, and it is erased with the customer.

type consentProperty struct {
	Type         string   `json:"type"`
	Array        bool     `json:"array"`
	DisplayName  string   `json:"display_name"`
	DisplayNames wire.Raw `json:"display_names"`
}

// Consents lists the consents that customers can give.
func (svc *Service) Consents(ctx context.Context, c core.Call) (*wire.Consents, error) {
	out := &wire.Consents{Groups: wire.List[wire.ConsentGroup]{DataRef: wire.ListData, Data: []wire.ConsentGroup{}},
		Consents: wire.List[wire.Consent]{DataRef: wire.ListData, Data: []wire.Consent{}}}
	schema, err := svc.domain.MetadataSchema(ctx, c, domain.SchemaCustomer)
	if core.IsKey(err, wire.KeyNotFound) {
		return out, nil
	}
	if err != nil {
		return nil, err
	}
	var properties map[string]consentProperty
	if err := json.Unmarshal(schema.Properties, &properties); err != nil {
		return nil, core.AsWire(&c, err)
	}
	for _, name := range slices.Sorted(maps.Keys(properties)) {
		if p := properties[name]; p.Type == "boolean" && !p.Array {
			out.Consents.Data = append(out.Consents.Data, wire.Consent{ID: name, Name: name, CreatedAt: schema.CreatedAt, UpdatedAt: schema.UpdatedAt, Object: "consent",
				DisplayName: domain.DisplayNameIn(&c, p.DisplayName, json.RawMessage(p.DisplayNames))})
		}
	}
	out.Consents.Total = int64(len(out.Consents.Data))
	return out, nil
}

// CheckConsentNames validates the display names of schema properties.
func (svc *Service) CheckConsentNames(c *core.Call, requested wire.Raw) error {
	var properties map[string]struct {
		Name  json.RawMessage `json:"display_name"`
		Names json.RawMessage `json:"display_names"`
	}
	_ = json.Unmarshal(requested, &properties) // discount.ReadSchema reports type errors, here and below
	for _, id := range slices.Sorted(maps.Keys(properties)) {
		p, name := properties[id], ""
		if p.Name == nil && p.Names == nil {
			continue
		}
		_ = json.Unmarshal(p.Name, &name)
		if _, err := domain.CompileDisplayNames(c, name, wire.Raw(p.Names)); err != nil {
			return err
		}
	}
	return nil
}

// UpdateConsents grants or withdraws a customer's consents.
func (svc *Service) UpdateConsents(ctx context.Context, c core.Call, customer string, requested map[string]bool) error {
	known, err := svc.Consents(ctx, c)
	if err != nil {
		return err
	}
	for _, id := range slices.Sorted(maps.Keys(requested)) {
		if !slices.ContainsFunc(known.Consents.Data, func(consent wire.Consent) bool { return consent.ID == id }) {
			return core.Field(&c, wire.KeyInvalidPayload, id, "is not a consent: define it as a boolean in the customer metadata schema")
		}
	}
	if len(requested) == 0 {
		_, err := svc.Customer(ctx, c, customer)
		return err
	}
	metadata, err := json.Marshal(requested)
	if err != nil {
		return core.AsWire(&c, err)
	}
	_, err = svc.UpdateCustomer(ctx, c, customer, &wire.CustomerUpdate{Metadata: wire.Some(wire.Raw(metadata))})
	return err
}
