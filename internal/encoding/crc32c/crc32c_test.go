package crc32c

import "testing"

// Without it nothing that an earlier version stored would verify.
func TestSumIsCRC32C(t *testing.T) {
	var b [4]byte
	Put(b[:], []byte("1234"), []byte("56789"))
	if Sum([]byte("123456789")) != 0xe3069283 || b != [4]byte{0x83, 0x92, 0x06, 0xe3} {
		t.Errorf("%08x, %x", Sum([]byte("123456789")), b)
	}
}
