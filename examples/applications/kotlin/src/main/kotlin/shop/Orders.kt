package shop

import io.mobula.api.Mobula
import io.mobula.api.Task

data class Order(val item: String, val count: Int)

data class Bill(val order: Order, val cents: Int)

class Till {
    private var cents = 0

    fun add(bill: Bill): Int {
        cents += bill.cents
        return cents
    }
}

fun main() = Mobula.connect().use { mobula ->
    val prices = mapOf("tea" to 250, "cake" to 400)
    val till = mobula.start(::Till) // an actor
    val totals = listOf(Order("tea", 2), Order("cake", 1)).map { order ->
        val bill = mobula.submit(Task { Bill(order, order.count * prices.getValue(order.item)) })
        till.call { it.add(bill.get()) } // waits for the task
    }
    println("totals: ${mobula.getAll(totals)}")
}
