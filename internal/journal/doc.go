// Package journal defines the format of the shard's journal. A record has a fixed header, a few
// numbers and a list of tagged details. It holds no state and makes no decisions.
//
// record.go has the layout, encoded.go reads single fields of it, and details.go lists the tags. Each
// other file encodes and reads the details of one subject.
//
// Records are permanent, so kinds, flags, tags and encodings must not change.
package journal
