package coupon

import "encoding/binary"

// FingerprintVersion identifies the default fingerprint algorithm. Receipts store the version, so
// that only compatible fingerprints are compared (P3).
const FingerprintVersion = 1

// KeyedOrderFingerprintVersion covers the same fields as OrderFingerprintVersion, for a request
// with an explicit key.
const KeyedOrderFingerprintVersion = 4

// OrderFingerprintVersion is for requests deduplicated by order. It covers only fields that are
// stable over the order's lifetime.
const OrderFingerprintVersion = 2

// ListedFingerprintVersion marks a redemption reconciled after a restore. The original request is
// unknown, so any request with its key and order matches. The fingerprint holds the order amount,
// or 0 if unknown, which requests matched by order alone must equal.
const ListedFingerprintVersion = 5

// ImportFingerprintVersion is for import files. For JSON it covers the parsed items, whereas
// version 1 covered the bytes.
const ImportFingerprintVersion = 3

// Fingerprinter hashes the fields of a request to 64 bits. Fields are length-prefixed, so
// ("ab","c") and ("a","bc") differ. Their order is part of the fingerprint version.
//
// It buffers the fields and hashes once. The zero value is not usable, and it is not safe for
// concurrent use.
type Fingerprinter struct {
	key sipKey
	buf []byte
}

// NewFingerprinter returns a Fingerprinter that owns buf until Sum is called. buf may be nil.
func (s *Secret) NewFingerprinter(buf []byte) Fingerprinter {
	return Fingerprinter{key: s.fingerprint, buf: append(buf[:0], FingerprintVersion)}
}

// Add appends one field.
func (f *Fingerprinter) Add(field []byte) { f.buf = appendField(f.buf, field) }

func appendField[T string | []byte](dst []byte, field T) []byte {
	if len(field) == 0 { // as most fields of a line are
		return append(dst, 0)
	}

	return append(binary.AppendUvarint(dst, uint64(len(field))), field...)
}

// AddString appends one field of text.
func (f *Fingerprinter) AddString(field string) { f.buf = appendField(f.buf, field) }

// AddInt appends one integer as a field of eight bytes.
func (f *Fingerprinter) AddInt(v int64) {
	f.buf = append(f.buf, 8)
	f.buf = binary.LittleEndian.AppendUint64(f.buf, uint64(v))
}

// AddAbsent appends a marker for an omitted field. Its non-canonical length prefix differs from
// that of any field, even an empty one.
func (f *Fingerprinter) AddAbsent() { f.buf = append(f.buf, 0x80, 0x00) }

// Sum is the fingerprint of the fields so far.
func (f *Fingerprinter) Sum() uint64 { return f.key.sum64(f.buf) }

// Buffer returns the buffer for reuse. It may have grown.
func (f *Fingerprinter) Buffer() []byte { return f.buf }

// Fingerprint is the fingerprint of the given fields in one call.
func (s *Secret) Fingerprint(fields ...[]byte) uint64 {
	var stack [hashStackBytes]byte
	f := s.NewFingerprinter(stack[:0])
	for _, field := range fields {
		f.Add(field)
	}
	return f.Sum()
}
