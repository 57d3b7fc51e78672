// Package viewcache keeps indexes that are derived from the catalog. An index belongs to one view, so
// it is as current as the request that uses it (P7, P8).
package viewcache
