package distsys.algo.quicksand;

import java.util.List;
import java.util.Map;

/** One copy of a shopping cart. Copies hear of each other's changes late, in any order, and more than once. */
public interface Cart {

    /** The customer did this here, or another copy has told of it. */
    void hear(Change change);

    /** All changes that this copy knows: what it tells others. */
    List<Change> known();

    /** What is in the cart: items with how many pieces, at least 1. */
    Map<String, Integer> contents();
}
