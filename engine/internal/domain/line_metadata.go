package domain

import (
	"bytes"

	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// lineBuffers is the scratch space for encoding the lines of one order.
type lineBuffers struct {
	lines, metadata, field []byte
}

// pooledLineBytesMax bounds the lines that pooled buffers have room for (P10).
const pooledLineBytesMax = 64 << 10

func (svc *Service) takeLineBuffers() *lineBuffers {
	if b, isPooled := svc.lineBuffers.Get().(*lineBuffers); isPooled {
		return b
	}

	return new(lineBuffers)
}

func (svc *Service) releaseLineBuffers(b *lineBuffers) {
	if cap(b.lines)+cap(b.metadata) <= pooledLineBytesMax {
		svc.lineBuffers.Put(b)
	}
}

// EncodeLines returns lines as a field of a record's details, and their size as JSON.
func (svc *Service) EncodeLines(items []wire.OrderItem) (field []byte, size int) {
	if len(items) == 0 {
		return nil, 0
	}

	b := svc.takeLineBuffers()
	defer svc.releaseLineBuffers(b)

	b.lines = wire.AppendItems(b.lines[:0], items)
	b.field = journal.AppendLong(b.field[:0], journal.TagItems, b.lines)

	return bytes.Clone(b.field), len(b.lines)
}

// WithCompressedLines returns details whose lines are compressed if that is worthwhile.
func WithCompressedLines(details []byte) []byte {
	isUncompressed := func(tag journal.Tag, _ []byte, isPacked bool) bool { return tag == journal.TagItems && !isPacked }
	if !journal.AnyField(details, isUncompressed) {
		return details
	}

	isLines := func(tag journal.Tag) bool { return tag == journal.TagItems }

	return journal.ChangeDetails(details, isLines, func(_ journal.Tag, lines []byte) []byte { return lines })
}

// splitLines removes the free-form strings from the lines in details. If there are any, it appends the array of
// the lines' complete metadata to original.
func (t *MetadataCipher) splitLines(details, original []byte) (stored, toEncrypt []byte) {
	if !LinesHaveStrings(t.Lines) {
		return details, original
	}

	b := t.E.takeLineBuffers()
	defer t.E.releaseLineBuffers(b)

	var isChanged bool
	if b.lines, isChanged = t.appendRedactedLines(b.lines[:0], t.Lines); !isChanged {
		return WithCompressedLines(details), original
	}

	b.field = journal.AppendLong(b.field[:0], journal.TagItems, b.lines)
	stored = journal.WithField(details, b.field)

	b.metadata = appendLineMetadata(b.metadata[:0], t.Lines)
	b.field = journal.AppendLong(b.field[:0], journal.TagItems, b.metadata)

	return stored, append(original, b.field...)
}

// appendRedactedLines is wire.AppendItems without the free-form strings of the lines' metadata.
func (t *MetadataCipher) appendRedactedLines(dst []byte, items []wire.OrderItem) (_ []byte, isChanged bool) {
	if len(items) == 0 {
		return append(dst, "[]"...), false
	}

	schema := t.schema(schemaOrderItem)
	separator := byte('[')

	for i := range items {
		line := [1]wire.OrderItem{items[i]}
		if requested := items[i].Metadata; len(requested) > 0 {
			line[0].Metadata = schema.WithoutTexts(requested, t.schema)
			isChanged = isChanged || !bytes.Equal(line[0].Metadata, requested)
		}

		// Each line is encoded as an array of one, whose brackets give way to a separator.
		start := len(dst)
		dst = wire.AppendItems(dst, line[:])
		dst[start] = separator
		dst = dst[:len(dst)-1]
		separator = ','
	}

	return append(dst, ']'), isChanged
}

// appendLineMetadata appends the array that wire.DecodeRecordItems reads.
func appendLineMetadata(dst []byte, items []wire.OrderItem) []byte {
	dst = append(dst, '[')

	for i := range items {
		if i > 0 {
			dst = append(dst, ',')
		}

		if len(items[i].Metadata) == 0 {
			dst = append(dst, "null"...)
		}
		dst = append(dst, items[i].Metadata...)
	}

	return append(dst, ']')
}

// redactLines removes the free-form strings from encoded lines. It returns nil if they cannot be decoded.
func (t *MetadataCipher) redactLines(stored []byte) []byte {
	items, err := wire.DecodeRecordItems(nil, stored, nil)
	if err != nil {
		return nil
	}

	redacted, _ := t.appendRedactedLines(make([]byte, 0, len(stored)), items)

	return redacted
}

// LinesHaveStrings is HasStrings for the metadata of lines.
func LinesHaveStrings(items []wire.OrderItem) bool {
	for i := range items {
		if metadata := items[i].Metadata; len(metadata) > 0 && HasStrings(metadata) {
			return true
		}
	}

	return false
}
