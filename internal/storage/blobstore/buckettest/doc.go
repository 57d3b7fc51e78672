// Package buckettest provides an in-memory S3 subset for tests. Signatures are not verified.
package buckettest
