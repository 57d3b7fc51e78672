// Package crc32c computes the hardware-accelerated CRC-32C checksum used for all stored data.
package crc32c
