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
//	command | [publications | their length u32] | codes | their length u32 | last record searched u64 | flags u8
const (
	carriedTrailerBytes = 9
	// carriedBytesMax ends the list. The command then only revives those codes, and must be proposed again.
	carriedBytesMax = 256 << 10

	carriedPartial      = 1 << 0
	carriedPublications = 1 << 1 // needs format 9
)

type carriedCodes struct {
	retired.Found
	isPartial    bool
	publications retired.Publications
}

func (c *carriedCodes) appendTo(cmd []byte) []byte {
	out := make([]byte, 0, len(cmd)+len(c.publications)+4+len(c.Codes)+4+carriedTrailerBytes)
	out = append(out, cmd...)
	out[1] |= versionCarriesCodes

	var flags byte
	if c.isPartial {
		flags |= carriedPartial
	}

	if len(c.publications) > 0 {
		flags |= carriedPublications
		out = appendSized(out, c.publications)
	}

	out = appendSized(out, c.Codes)
	out = binary.LittleEndian.AppendUint64(out, c.UpTo)

	return append(out, flags)
}

func appendSized(dst, list []byte) []byte {
	return binary.LittleEndian.AppendUint32(append(dst, list...), uint32(len(list)))
}

// cutSized reverses appendSized.
func cutSized(b []byte) (rest, list []byte, ok bool) {
	end := len(b) - 4
	if end < 0 || int64(binary.LittleEndian.Uint32(b[end:])) > int64(end) {
		return nil, nil, false
	}

	start := end - int(binary.LittleEndian.Uint32(b[end:]))

	return b[:start], b[start:end], true
}

func carriesCodes(cmd []byte) bool { return len(cmd) > 1 && cmd[1]&versionCarriesCodes != 0 }

// cutCarriedCodes reverses appendTo, except for the header.
func cutCarriedCodes(cmd []byte) (rest []byte, carried carriedCodes, err error) {
	end := len(cmd) - carriedTrailerBytes
	if end < 0 {
		return nil, carried, fmt.Errorf("carried codes: %w", codec.ErrFormat)
	}

	flags := cmd[end+8]
	carried.UpTo, carried.isPartial = binary.LittleEndian.Uint64(cmd[end:]), flags&carriedPartial != 0

	var isComplete bool

	rest, carried.Codes, isComplete = cutSized(cmd[:end])
	if isComplete && flags&carriedPublications != 0 {
		rest, carried.publications, isComplete = cutSized(rest)
	}

	if !isComplete || !carried.publications.IsValid() {
		return nil, carried, fmt.Errorf("carried codes: %w", codec.ErrFormat)
	}

	isValid := carried.Codes.IsValid()
	for stored := range carried.Codes.All() {
		isValid = isValid && tables.IsValidStored(&stored)
	}

	if !isValid {
		return nil, carried, fmt.Errorf("a carried code: %w", codec.ErrFormat)
	}

	return rest, carried, nil
}

// WithRetired returns cmd with the retired codes that it needs: those with the text of a code that it
// issues, and those at the given places, which come from Reply.Retired. A Publish also gets the
// earlier publications that it is compared with. It returns cmd itself if it can need none. Call it after
// WithKeyCheck. Errors wrap ErrUndecided or ErrFormat.
func (s *Shard) WithRetired(cmd []byte, places []journal.CodePlace) ([]byte, error) {
	if s.LastRetirement() == 0 {
		return cmd, nil
	}

	carried := carriedCodes{Found: retired.Found{UpTo: s.LastSeq()}} // before the search

	queries, publish, err := searchesOf(cmd)
	if err == nil && publish != nil {
		carried.publications, err = s.searchPublications(publish)
	}

	if err != nil || len(queries)+len(places)+len(carried.publications) == 0 {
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

// searchesOf returns a query for the text of each code that a command issues, and its body if it is a Publish.
func searchesOf(cmd []byte) (queries []Query, publish *Publish, err error) {
	var h Header

	body, _, err := decodeCommand(cmd, &h)
	if err != nil {
		return nil, nil, err
	}

	var issued Import

	switch h.Kind {
	case journal.KindMessage:
		inner, err := decodeMessage(body, new(Message))
		if len(inner) == 0 {
			return nil, nil, err
		}

		return searchesOf(inner)
	case journal.KindImport:
		err = decodeImport(body, &issued)
	case journal.KindCreate:
		var q Create
		err = q.fields(codec.NewDecoder(body)).End()
		issued = Import{Project: q.Project, Rules: q.Rules, Codes: []tables.NewCode{q.Code}}
	case journal.KindPublish:
		publish = new(Publish)
		err = decodePublish(body, publish)
		issued = Import{Project: publish.Project, Rules: publish.Rules, Codes: publish.New}
	}

	if err != nil {
		return nil, nil, err
	}

	queries, err = issued.queries()

	return queries, publish, err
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

	return slices.DeleteFunc(redeemedPlaces(cmd), func(place journal.CodePlace) bool { return !s.isRetired(place) })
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
