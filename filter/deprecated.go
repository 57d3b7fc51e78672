package filter

import "github.com/scrip-engine/scrip/bloom"

// Config is the former name of bloom.Config.
//
// Deprecated: Use bloom.Config.
type Config = bloom.Config

// Filter is the former name of bloom.Filter.
//
// Deprecated: Use bloom.Filter.
type Filter = bloom.Filter

// Stats is the former name of bloom.Stats.
//
// Deprecated: Use bloom.Stats.
type Stats = bloom.Stats

// DefaultBytesMax is the former name of bloom.DefaultBytesMax.
//
// Deprecated: Use bloom.DefaultBytesMax.
const DefaultBytesMax = bloom.DefaultBytesMax

// DefaultFalsePositive is the former name of bloom.DefaultFalsePositive.
//
// Deprecated: Use bloom.DefaultFalsePositive.
const DefaultFalsePositive = bloom.DefaultFalsePositive

// DefaultKeys is the former name of bloom.DefaultKeys.
//
// Deprecated: Use bloom.DefaultKeys.
const DefaultKeys = bloom.DefaultKeys

// ErrRebuilding is the former name of bloom.ErrRebuilding.
//
// Deprecated: Use bloom.ErrRebuilding.
var ErrRebuilding = bloom.ErrRebuilding

// New is the former name of bloom.New.
//
// Deprecated: Use bloom.New.
func New(cfg Config) (*Filter, error) { return bloom.New(cfg) }
