rootProject.name = "forecast"
