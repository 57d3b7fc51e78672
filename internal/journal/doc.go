// Package journal defines the format of the shard's journal. A record has a fixed header, a few
// numbers and a list of tagged details. It holds no state and makes no decisions.
//
// record.go has the layout, encoded.go reads single fields of it, and details.go lists the tags. Each
// other file encodes and reads the details of one subject.
//
// Records are permanent, so kinds, flags, tags and encodings must not change. Package shard exports
// the names in its api.txt. The methods of those types are public too, so a helper that only the
// shard needs is a function.
package journal
