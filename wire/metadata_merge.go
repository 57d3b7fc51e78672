package wire

import "iter"

// MergeMetadata adds string members to a metadata object, which is empty or decoded, and returns the
// canonical result. It rejects duplicate keys. scratch is a buffer that calls can share.
func MergeMetadata(scratch *[]byte, object Raw, members iter.Seq2[string, string]) (Raw, *FieldError) {
	w := writer{buf: (*scratch)[:0]}
	w.open()

	for key, value := range members {
		w.comma()
		w.buf = append(appendString(w.buf, key), ':')
		w.buf = appendString(w.buf, value)
	}

	if len(object) > 0 {
		w.comma()
		w.buf = append(w.buf, object[1:len(object)-1]...)
	}

	w.close()
	*scratch = w.buf

	return canonical(make([]byte, 0, len(w.buf)), w.buf)
}
