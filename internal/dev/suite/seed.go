package suite

import (
	"crypto/sha256"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strconv"
	"testing"

	"pgregory.net/rapid"
)

// defaultSeed is fixed, so that a commit gets one verdict. `make explore` tries other seeds.
const defaultSeed = 1

// Seed returns the seed of randomized tests, which SCRIP_SEED overrides, and logs it.
func Seed(t testing.TB) uint64 {
	t.Helper()

	seed := currentSeed()
	t.Logf("SCRIP_SEED=%d", seed)

	return seed
}

// currentSeed panics on an invalid value, as Size does.
func currentSeed() uint64 {
	text := os.Getenv("SCRIP_SEED")
	if text == "" {
		return defaultSeed
	}

	seed, err := strconv.ParseUint(text, 10, 64)
	if err != nil || seed == 0 { // rapid replaces 0 with a random seed
		panic(fmt.Sprintf("SCRIP_SEED=%q: want a positive number", text))
	}

	return seed
}

// Rand returns a generator that starts from Seed.
func Rand(t testing.TB) *rand.Rand {
	t.Helper()

	seed := Seed(t)

	return rand.New(rand.NewPCG(seed, seed))
}

// SeedProperties makes rapid start from Seed, unless -rapid.seed is given. Call it from TestMain.
func SeedProperties() {
	flag.Parse()

	if given("rapid.seed") {
		return
	}

	if err := flag.Set("rapid.seed", strconv.FormatUint(currentSeed(), 10)); err != nil {
		panic(err)
	}
}

// Check is rapid.Check for a package that calls SeedProperties.
func Check(t testing.TB, property func(*rapid.T)) {
	t.Helper()

	if !given("rapid.seed") {
		t.Fatal("the property has no seed: call suite.SeedProperties from TestMain")
	}

	Seed(t) // the test cache ignores variables that only TestMain reads
	rapid.Check(t, property)
}

// Secrets returns a source of cluster secrets, which determine IDs and the placement of codes. A
// test's clusters get different secrets, and the same ones in every run with the same seed.
func Secrets(t testing.TB) func() [32]byte {
	return func() [32]byte {
		serial := filepath.Base(t.TempDir()) // package testing numbers each test's directories

		return sha256.Sum256(fmt.Appendln(nil, currentSeed(), t.Name(), serial))
	}
}
