package distsys.algo.quicksand;

/**
 * What a customer did to a cart.
 *
 * @param id    no two changes have the same; the same change may be heard several times
 * @param count how many pieces were put in; less than 0: were taken out
 */
public record Change(String id, String item, int count) {}
