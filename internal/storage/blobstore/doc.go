// Package blobstore stores named blobs in a directory or an S3-compatible bucket.
//
// # Invariants
//
//	O1  Put is atomic, and durable once it succeeds.
//	O2  Names are slash-separated paths, and List sorts by name.
//	O3  Messages never contain credentials.
//	O4  A reader returns one version of an object. If a download cannot be completed, its error
//	    matches neither io.EOF, io.ErrUnexpectedEOF nor fs.ErrNotExist.
package blobstore
