package wire

import (
	"bytes"
	"encoding/json"
	"fmt"
)

// Values of data_ref, the name of the member that holds a list's elements.
const (
	ListVouchers          = "vouchers"
	ListCampaigns         = "campaigns"
	ListRedemptions       = "redemptions"
	ListCustomers         = "customers"
	ListOrders            = "orders"
	ListAsyncActions      = "async_actions"
	ListRedemptionEntries = "redemption_entries"
	ListData              = "data"
)

// List is a page of results. As the SDKs expect, Data is encoded under the name in DataRef.
type List[T any] struct {
	DataRef string
	Data    []T
	Total   int64
	// TotalIsEstimate reports that Total is approximate. Scrip extension.
	TotalIsEstimate bool
	HasMore         bool
	// NextCursor is the opaque cursor of the next page. Scrip extension.
	NextCursor string
	// MoreStartingAfter is the starting_after_id parameter of the next page of
	// transactions.
	MoreStartingAfter string
	// AsOf is the time up to which the view is current. Zero means the read was linearizable. Scrip
	// extension.
	AsOf Time
	// Uses are the extra fields of a voucher's list of redemptions.
	Uses *VoucherUses
	// Kept holds the extra fields of a list of declines.
	Kept *RefusalsKept
}

// VoucherUses holds the extra fields of GET /v1/vouchers/{code}/redemption.
type VoucherUses struct {
	Quantity         Opt[int64] `json:"quantity"`
	RedeemedQuantity int64      `json:"redeemed_quantity"`
	RedeemedAmount   Opt[int64] `json:"redeemed_amount,omitzero"`
	URL              string     `json:"url"` // of the list
}

type listHead struct {
	Object            string `json:"object"`
	DataRef           string `json:"data_ref"`
	Total             int64  `json:"total"`
	TotalIsEstimate   bool   `json:"total_is_estimate,omitempty"`
	HasMore           bool   `json:"has_more"`
	NextCursor        string `json:"next_cursor,omitempty"`
	MoreStartingAfter string `json:"more_starting_after,omitempty"`
	AsOf              Time   `json:"as_of,omitzero"`
	*VoucherUses
	*RefusalsKept
}

// MarshalJSON writes the list with its elements under their name.
func (l List[T]) MarshalJSON() ([]byte, error) {
	head := listHead{
		Object: "list", DataRef: l.DataRef, Total: l.Total, TotalIsEstimate: l.TotalIsEstimate,
		HasMore: l.HasMore, NextCursor: l.NextCursor, MoreStartingAfter: l.MoreStartingAfter,
		AsOf: l.AsOf, VoucherUses: l.Uses, RefusalsKept: l.Kept,
	}

	return marshalList(&head, len(l.Data), func(i int) any { return &l.Data[i] })
}

// marshalList is not generic, because each package compiles List's methods again for every element type.
func marshalList(head *listHead, count int, element func(int) any) ([]byte, error) {
	out, err := marshalPlain(*head)
	if err != nil {
		return nil, err
	}
	out = append(out[:len(out)-1], ',')
	if head.DataRef == ListSchemas { // newer clients expect "data"
		if out, err = appendElements(append(out, `"data":`...), count, element); err != nil {
			return nil, err
		}
		out = append(out, ',')
	}
	if out, err = appendElements(append(appendString(out, head.DataRef), ':'), count, element); err != nil {
		return nil, err
	}
	return append(out, '}'), nil
}

func appendElements(out []byte, count int, element func(int) any) (_ []byte, err error) {
	out = append(out, '[')
	for i := range count {
		if i > 0 {
			out = append(out, ',')
		}
		if out, err = appendElement(out, element(i)); err != nil {
			return nil, err
		}
	}
	return append(out, ']'), nil
}

// appendElement calls v's own encoder if it has one, avoiding the extra passes that encoding/json
// makes over the output.
func appendElement(dst []byte, v any) ([]byte, error) {
	switch v := v.(type) {
	case *RedemptionEntry:
		return v.append(dst)
	case interface{ AppendJSON(dst []byte) []byte }:
		return v.AppendJSON(dst), nil
	}
	b, err := marshalPlain(v)
	return append(dst, b...), err
}

// UnmarshalJSON decodes the elements from the member named by data_ref.
func (l *List[T]) UnmarshalJSON(b []byte) error {
	head, members, err := splitList(b)
	if err != nil {
		return err
	}
	*l = List[T]{
		DataRef: head.DataRef, Total: head.Total, TotalIsEstimate: head.TotalIsEstimate,
		HasMore: head.HasMore, NextCursor: head.NextCursor, MoreStartingAfter: head.MoreStartingAfter,
		AsOf: head.AsOf, Uses: head.VoucherUses, Kept: head.RefusalsKept,
	}
	return unmarshalElements(members, head.DataRef, &l.Data)
}

func splitList(b []byte) (head *listHead, members map[string]json.RawMessage, err error) {
	head = new(listHead)
	if err := json.Unmarshal(b, head); err != nil {
		return nil, nil, err
	}

	err = json.Unmarshal(b, &members)

	return head, members, err
}

func unmarshalElements(members map[string]json.RawMessage, name string, into any) error {
	data, ok := members[name]
	if !ok {
		return fmt.Errorf("list without the field %q that data_ref names", name)
	}
	return json.Unmarshal(data, into)
}

// RedemptionEntry holds exactly one redemption, rollback or return. Returns appear only in lookups
// by ID; lists show their rollbacks.
type RedemptionEntry struct {
	Redemption *Redemption
	Rollback   *Rollback
	Return     *Return
}

// MarshalJSON writes the one that is set.
func (e RedemptionEntry) MarshalJSON() ([]byte, error) { return e.append(nil) }

func (e *RedemptionEntry) append(dst []byte) ([]byte, error) {
	switch {
	case e.Redemption != nil:
		return e.Redemption.AppendJSON(dst), nil
	case e.Rollback != nil:
		return e.Rollback.AppendJSON(dst), nil
	case e.Return != nil:
		b, err := marshalPlain(e.Return)
		return append(dst, b...), err
	}
	return nil, fmt.Errorf("a redemption entry is neither a redemption nor a rollback nor a return")
}

// UnmarshalJSON selects the type by the "object" field.
func (e *RedemptionEntry) UnmarshalJSON(b []byte) error {
	var kind struct {
		Object string `json:"object"`
	}
	if err := json.Unmarshal(b, &kind); err != nil {
		return err
	}
	*e = RedemptionEntry{}
	into := any(&e.Redemption)
	switch kind.Object {
	case "redemption_rollback":
		into = &e.Rollback
	case "return":
		into = &e.Return
	}
	return json.NewDecoder(bytes.NewReader(b)).Decode(into)
}
