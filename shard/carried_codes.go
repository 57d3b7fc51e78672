package shard

import (
	"encoding/binary"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/internal/journal/retired"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Apply cannot read the index of retired codes. The proposer searches it, and appends what it finds to
// the command, after any key check. The header is marked with versionCarriesCodes:
//
//	command | codes | length of the codes u32 | last record searched u64 | partial u8
const (
	carriedTrailerBytes = 13
	// carriedBytesMax ends the list. The command then only revives those codes, and must be proposed again.
	carriedBytesMax = 256 << 10
)

type carriedCodes struct {
	retired.Found
	isPartial bool
}

func (c *carriedCodes) appendTo(cmd []byte) []byte {
	out := make([]byte, 0, len(cmd)+len(c.Codes)+carriedTrailerBytes)
	out = append(append(out, cmd...), c.Codes...)
	out[1] |= versionCarriesCodes

	out = binary.LittleEndian.AppendUint32(out, uint32(len(c.Codes)))
	out = binary.LittleEndian.AppendUint64(out, c.UpTo)

	return append(out, codec.BoolByte(c.isPartial))
}

func carriesCodes(cmd []byte) bool { return len(cmd) > 1 && cmd[1]&versionCarriesCodes != 0 }

// cutCarriedCodes reverses appendTo, except for the header.
func cutCarriedCodes(cmd []byte) (rest []byte, carried carriedCodes, err error) {
	end := len(cmd) - carriedTrailerBytes
	if end < 0 || int64(binary.LittleEndian.Uint32(cmd[end:])) > int64(end) {
		return nil, carried, fmt.Errorf("carried codes: %w", codec.ErrFormat)
	}

	start := end - int(binary.LittleEndian.Uint32(cmd[end:]))
	carried.Codes, carried.UpTo, carried.isPartial = cmd[start:end], binary.LittleEndian.Uint64(cmd[end+4:]), cmd[end+12] != 0

	isValid := carried.Codes.IsValid()
	for stored := range carried.Codes.All() {
		isValid = isValid && tables.IsValidStored(&stored)
	}

	if !isValid {
		return nil, carried, fmt.Errorf("a carried code: %w", codec.ErrFormat)
	}

	return cmd[:start], carried, nil
}

// WithRetired returns cmd with the retired codes that it needs: those with the text of a code that it
// issues, and those at the given places, which come from Reply.Retired. It returns cmd itself if it
// can need none. Call it after WithKeyCheck. Errors wrap ErrUndecided or ErrFormat.
func (s *Shard) WithRetired(cmd []byte, places []journal.CodePlace) ([]byte, error) {
	if s.LastRetirement() == 0 {
		return cmd, nil
	}

	carried := carriedCodes{Found: retired.Found{UpTo: s.LastSeq()}} // before the search

	queries, err := queriesOfNewCodes(cmd)
	if err != nil || len(queries)+len(places) == 0 {
		return cmd, err
	}

	for _, place := range places {
		queries = append(queries, Query{ByPlace: true, Slot: place.Slot, Ordinal: place.Ordinal})
	}

	var scratch []byte

	for i := range queries {
		if len(carried.Codes) > carriedBytesMax {
			carried.isPartial = true
			break
		}

		err := s.withCode(&queries[i], &scratch, func(code tables.Code) {
			if stored := code.Stored(); stored != nil {
				carried.Codes = carried.Codes.With(stored)
			}
		})
		if err != nil {
			return nil, err
		}
	}

	return carried.appendTo(cmd), nil
}

// queriesOfNewCodes returns a query for the text of each code that a command issues.
func queriesOfNewCodes(cmd []byte) ([]Query, error) {
	var h Header

	body, _, err := decodeCommand(cmd, &h)
	if err != nil {
		return nil, err
	}

	var issued Import

	switch h.Kind {
	case journal.KindMessage:
		inner, err := decodeMessage(body, new(Message))
		if len(inner) == 0 {
			return nil, err
		}

		return queriesOfNewCodes(inner)
	case journal.KindImport:
		err = decodeImport(body, &issued)
	case journal.KindCreate:
		var q Create
		err = q.fields(codec.NewDecoder(body)).End()
		issued = Import{Project: q.Project, Rules: q.Rules, Codes: []tables.NewCode{q.Code}}
	case journal.KindPublish:
		var q Publish
		err = decodePublish(body, &q)
		issued = Import{Project: q.Project, Rules: q.Rules, Codes: q.New}
	}

	if err != nil {
		return nil, err
	}

	return issued.queries()
}

func (r *Import) queries() ([]Query, error) {
	queries := make([]Query, len(r.Codes))

	for i := range r.Codes {
		folded, err := r.Rules.AppendFolded(nil, r.Codes[i].Issued)
		if err != nil {
			return nil, fmt.Errorf("text of a code: %w", codec.ErrFormat)
		}

		queries[i] = Query{Project: r.Project, Rules: r.Rules, Hash: r.Codes[i].Hash, Folded: folded}
	}

	return queries, nil
}

// RetiredPlacesOf returns the places of the retired codes that a command redeems, for WithRetired.
func (s *Shard) RetiredPlacesOf(cmd []byte) []journal.CodePlace {
	if s.LastRetirement() == 0 {
		return nil
	}

	return slices.DeleteFunc(redeemedPlaces(cmd), func(place journal.CodePlace) bool {
		defer s.tables.ViewSlot(place.Slot).Close()
		return !s.tables.Codes.IsRetired(place)
	})
}

// redeemedPlaces returns nothing for a malformed command, which Apply rejects.
func redeemedPlaces(cmd []byte) (places []journal.CodePlace) {
	var h Header

	body, _, err := decodeCommand(cmd, &h)
	if err != nil {
		return nil
	}

	var redeem Redeem
	if h.Kind == journal.KindRedeem && decodeRedeem(body, &redeem, new(Customer)) == nil {
		return []journal.CodePlace{{Slot: h.Slot, Ordinal: redeem.Ordinal}}
	}

	var order Order
	if h.Kind == journal.KindOrder && decodeOrder(body, &order, new(Customer)) == nil {
		for i := range order.Parts {
			places = append(places, order.Parts[i].place())
		}
	}

	return places
}
