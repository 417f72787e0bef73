package com.jitrace.demo;

import java.util.List;

/**
 * A city dealer of the demo's distillery.
 *
 * @param city the division that is its territory
 * @param firstBottle its first index in the distillery's batch
 */
record DemoDealer(String name, String city, int firstBottle, String salesperson) {
    static final int BOTTLES = 120;
    static final DemoDealer SHANTOU = new DemoDealer("汕头示例商贸", "CN-4405", 0, DemoDistillery.SALESPERSON + "@demo");
    static final DemoDealer SHENZHEN = new DemoDealer("深圳示例商贸", "CN-4403", BOTTLES, "");
    static final DemoDealer ZHENGZHOU =
            new DemoDealer("郑州示例商贸", "CN-4101", 2 * BOTTLES, DemoDistillery.SALESPERSON + "@demo");
    static final List<DemoDealer> ALL = List.of(SHANTOU, SHENZHEN, ZHENGZHOU);

    int lastBottle() {
        return firstBottle + BOTTLES - 1;
    }
}
