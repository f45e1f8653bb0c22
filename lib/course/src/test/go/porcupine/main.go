// Peer judges a history of PeerBench with Porcupine, and exits with 0 if it is linearizable, or 1.
package main

import (
	"bufio"
	"encoding/json"
	"hash/maphash"
	"log"
	"maps"
	"math"
	"os"
	"slices"

	"github.com/anishathalye/porcupine"
)

// A call is one line of the file. A register is one key, and "" stands for no value.
type call struct {
	F, Key, From, Value, Answer string
	Called, Returned            int64
	TimedOut                    bool
}

func step(state, input, _ any) (bool, any) {
	now, c := state.(string), input.(*call)
	switch c.F {
	case "read", "get":
		return c.Answer == now, now
	case "append":
		return true, now + c.Value
	case "cas":
		if now == c.From {
			return c.Answer != "false", c.Value
		}
		return c.Answer != "true", now
	}
	return true, c.Value
}

func byKey(history []porcupine.Operation) [][]porcupine.Operation {
	parts := map[string][]porcupine.Operation{}
	for _, operation := range history {
		key := operation.Input.(*call).Key
		parts[key] = append(parts[key], operation)
	}
	return slices.Collect(maps.Values(parts))
}

func main() {
	var history []porcupine.Operation
	for lines := json.NewDecoder(bufio.NewReader(os.Stdin)); lines.More(); {
		c := new(call)
		if err := lines.Decode(c); err != nil {
			log.Panic(err)
		}
		if c.TimedOut && (c.F == "read" || c.F == "get") {
			continue
		}
		// Porcupine has no open calls. Its etcd tests let them return at the very end, too:
		// https://github.com/anishathalye/porcupine/blob/v1.3.1/porcupine_test.go
		if c.TimedOut {
			c.Returned = math.MaxInt64
		}
		history = append(history, porcupine.Operation{Input: c, Call: c.Called, Return: c.Returned})
	}
	seed := maphash.MakeSeed()
	model := porcupine.Model{
		Partition: byKey,
		Init:      func() any { return "" },
		Step:      step,
		Hash:      func(state any) uint64 { return maphash.String(seed, state.(string)) },
	}
	if !porcupine.CheckOperations(model, history) {
		os.Exit(1)
	}
}
