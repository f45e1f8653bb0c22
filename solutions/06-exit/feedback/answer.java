class MyExitTest implements ExitTest {
    public double messagesARequest() {
        return 5.62;
    }

    public int valuesLost() {
        return 8;
    }

    public int lostValue() {                  // the value that is not everywhere
        return 13;
    }

    public long fatalEvent() {                  // the number of the event
        return 118;
    }

    public String cause() {                  // one of the five names
        return "one-settles-all";
    }

    public String configuration(String need) {                  // a letter, for "chat" and for "sensors"
        return need.equals("chat") ? "F" : "D";
    }
}
